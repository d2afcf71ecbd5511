<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Symfony\Component\Console\Attribute\AsCommand;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/** @internal The command for monitoring, in both Artisan and Symfony's console. */
#[AsCommand('kabar:check', 'Fail if Kabar does not take or send the emails, or if kabar_outbox cannot be read')]
final class CheckCommand extends Command
{
    public function __construct(private readonly Monitor $monitor)
    {
        parent::__construct();
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $problem = $this->monitor->problem();
        $output->writeln($problem ?? 'No email has waited in kabar_outbox for five minutes.', $output::OUTPUT_RAW);
        return $problem ? self::FAILURE : self::SUCCESS;
    }
}
