<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use SensitiveParameter;
use Symfony\Component\Console\Attribute\AsCommand;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/** @internal The command for monitoring, in both Artisan and Symfony's console. */
#[AsCommand('kabar:check', 'Fail if Kabar does not take or send the emails, the table is unreadable or no salt is set')]
final class CheckCommand extends Command
{
    private const NO_SALT = 'KABAR_KEY_SALT is not set, so a repeated key would send a second email once you rotate'
        . " the application's secret. If the application has sent emails through Kabar, copy the exact value of"
        . ' APP_KEY or APP_SECRET into it. Otherwise set it to the output of "openssl rand -hex 16".'
        . ' If you cache the configuration or the environment, rebuild that cache.';

    private readonly bool $hasSalt;

    public function __construct(private readonly Monitor $monitor, #[SensitiveParameter] ?string $salt)
    {
        parent::__construct();
        $this->hasSalt = (string) $salt !== '';
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $problem = $this->monitor->problem();
        if (!$this->hasSalt) {
            $output->writeln(self::NO_SALT);
        }
        $output->writeln($problem ?? 'No email has waited in kabar_outbox for five minutes.', $output::OUTPUT_RAW);
        return $problem || !$this->hasSalt ? self::FAILURE : self::SUCCESS;
    }
}
