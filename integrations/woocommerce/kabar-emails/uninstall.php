<?php

declare(strict_types=1);

namespace KabarEmails;

defined('WP_UNINSTALL_PLUGIN') || exit;

require_once __DIR__ . '/Changes.php';
require_once __DIR__ . '/Database.php';
require_once __DIR__ . '/Schema.php';
require_once __DIR__ . '/Sweep.php';
require_once __DIR__ . '/Uninstaller.php';

(new Uninstaller(new Database()))->run();
