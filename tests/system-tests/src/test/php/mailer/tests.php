<?php

// Loads what the tests share.

declare(strict_types=1);

require_once __DIR__ . '/LaravelCase.php';
require_once __DIR__ . '/TableContract.php';
require_once __DIR__ . '/LaravelTable.php';
