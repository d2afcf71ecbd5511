<?php

// Compares a real WooCommerce's emails without and with the plugin. README.md explains the arguments.

declare(strict_types=1);

namespace KabarEmails\Test;

spl_autoload_register(function (string $class): void {
    if (str_starts_with($class, __NAMESPACE__)) {
        require __DIR__ . '/' . substr($class, strlen(__NAMESPACE__) + 1) . '.php';
    }
});

$all = [
    'prepare', 'alone', 'plugin', 'faults', 'switch', 'control',
    'cases', 'keys', 'move', 'admin', 'outage', 'network', 'kabar', 'compare',
];
[$folder, $storage, $stages] = [$argv[1] ?? '', $argv[2] ?? '', array_slice($argv, 3) ?: $all];
if (!is_file("$folder/wp-config.php") || !in_array($storage, ['hpos', 'posts'], true) || array_diff($stages, $all)) {
    fwrite(STDERR, 'Usage: php check.php WORDPRESS_FOLDER hpos|posts [' . implode('] [', $all) . "]\n");
    exit(2);
}

$mailpit = new Mailpit((int) getenv('MAILPIT_HTTP_PORT') ?: 8025, (int) getenv('MAILPIT_SMTP_PORT') ?: 1025);
$site = new Installation(realpath($folder), $storage, $mailpit);
$seed = (int) getenv('SEED') ?: 1;
$passed = true;
foreach ($stages as $stage) {
    $passed = match ($stage) {
        'prepare' => Shop::prepare($site),
        'alone', 'plugin' => (new Run($site, $stage))->withoutFaults(),
        'faults', 'switch', 'control' => (new Run($site, "$stage-$seed"))->withFaults($seed),
        'cases' => (new Cases($site))->run(),
        'keys' => (new KeyCases($site))->run(),
        'move' => (new MoveCases($site))->run(),
        'admin' => (new AdminCases($site))->run(),
        'outage' => (new OutageCases($site))->run(),
        'network' => (new NetworkCases($site))->run(),
        'kabar' => (new KabarCases($site))->run(),
        'compare' => (new Comparison($site))->run(),
    } && $passed;
}
exit($passed ? 0 : 1);
