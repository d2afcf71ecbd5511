<?php

// Runs the package's migration.

declare(strict_types=1);

$migrator = (require __DIR__ . '/laravel.php')['migrator'];
$migrator->getRepository()->createRepository();
$migrator->run($migrator->paths());
