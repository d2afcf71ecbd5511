<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use PHPMailer\PHPMailer\PHPMailer;
use Random\Engine\Mt19937;
use Random\Randomizer;

/** Takes all orders through their stories. The sender's name tells its emails from those of other runs. */
final class Run
{
    private readonly string $sender;
    private readonly bool $withPlugin;
    private Randomizer $random;

    /** @var array<string, int> */
    private array $faults = ['killed' => 0, 'paid twice' => 0, 'sweeps killed' => 0];

    public function __construct(private readonly Installation $site, private readonly string $name)
    {
        $this->sender = 'run' . bin2hex(random_bytes(6));
        $this->withPlugin = !preg_match('/^(alone|control)/', $name);
    }

    /** Notes each step's result, and its number of writes to the database. */
    public function withoutFaults(): bool
    {
        return $this->play(function (int $id, array $steps): array {
            $results = [];
            foreach ($steps as $index => $step) {
                $results[] = Request::run(function () use ($id, $index, $step): array {
                    $writes = 0;
                    Request::onWrite(function () use (&$writes): void {
                        $writes++;
                    });
                    $this->nameCauses("$id/$index");
                    Story::step($step, wc_get_order($id));
                    wp_cache_flush();
                    return ['writes' => $writes, 'state' => Story::state($id)];
                });
            }
            return $results;
        });
    }

    /** Notes the causes whose emails are due, judging only by what WooCommerce has stored. */
    public function withFaults(int $seed): bool
    {
        $this->random = new Randomizer(new Mt19937($seed));
        $reference = $this->site->results()[$this->withPlugin ? 'plugin' : 'alone']['orders'];
        return $this->play(function (int $id, array $steps) use ($reference): array {
            $due = [];
            $after = Request::run(fn (): array => Story::state($id));
            foreach ($steps as $index => $step) {
                ['writes' => $writes, 'state' => $complete] = $reference[$id][$index];
                $before = $after;
                if ($this->withPlugin && in_array($complete[$id], ['cancelled', 'refunded'], true)) {
                    Request::run(Story::sweep(...)); // after this step, it would leave out the earlier emails
                }
                for ($attempt = 1; $attempt === 1 || ($after === $before && $after !== $complete); $attempt++) {
                    $this->attempt($id, $step, $attempt < 3 && !in_array($step, Story::UNRECORDED) ? $writes : 0);
                    $after = Request::run(fn (): array => Story::state($id));
                }
                foreach (array_keys(array_intersect_assoc($after, $complete)) as $cause) {
                    $due[] = "$id/$index/$cause";
                }
                if ($this->random->getInt(0, 1)) {
                    $this->sweep();
                }
                if ($this->withPlugin && in_array($step, ['on-hold', 'failed', 'cancelled'], true)) {
                    Request::run(Story::sweep(...)); // after the next step, the customer's email would be outdated
                }
                if ($after !== $complete) {
                    break; // WooCommerce stored a part of the step, such as the order of one vendor
                }
            }
            return $due;
        });
    }

    private function play(callable $story): bool
    {
        $this->site->restoreTables($this->withPlugin);
        $result = $this->site->request(function () use ($story): array {
            add_filter('woocommerce_email_from_name', fn (): string => "Tea & Co. $this->sender");
            $orders = [];
            foreach (get_option('check_orders') as $id => $name) {
                $orders[$id] = $story($id, explode(' ', Story::ALL[$name][1]));
            }
            if (!$this->withPlugin) {
                return ['orders' => $orders, 'faults' => $this->faults];
            }
            for ($minute = 0; $minute < 4; $minute++) { // one sweep takes 50 changes
                Request::run(Story::sweep(...));
            }
            global $wpdb;
            $left = "select concat('changes ', state) as state, count(*) as total from {$wpdb->prefix}kabar_changes
                where state <> 'done' group by 1 union select concat('emails ', state), count(*)
                from {$wpdb->prefix}kabar_emails where state <> 'kabar' group by 1";
            $left = array_column($wpdb->get_results($left), 'total', 'state');
            return ['orders' => $orders, 'faults' => $this->faults, 'left' => $left];
        });
        $this->site->saveResult($this->name, $result + ['sender' => $this->sender]);
        $left = $result['left'] ?? [];
        echo "{$this->site->storage} $this->name: ", json_encode(array_filter($result['faults']) + $left), "\n";
        $byWordPress = $this->turnsSwitch() ? ['emails sent', 'emails sending'] : [];
        return !array_diff(array_keys($left), ['changes unconfirmed', ...$byWordPress]);
    }

    private function turnsSwitch(): bool
    {
        return str_starts_with($this->name, 'switch');
    }

    private function turnSwitch(): void
    {
        if ($this->turnsSwitch()) {
            $on = $this->random->getInt(0, 1);
            Request::run(fn (): bool => update_option('kabar_emails_bypass', $on, false));
        }
    }

    /** @param int $writes how many the step makes, or 0 if it must not be disturbed */
    private function attempt(int $id, string $step, int $writes): void
    {
        $twice = $writes && $step === 'pay' && $this->random->getInt(0, 1);
        $dieAt = $writes && (!$twice || $this->random->getInt(0, 1)) ? $this->random->getInt(1, $writes) : 0;
        $barrier = $twice ? stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0) : [null];
        $start = fn (mixed $other, int $dieAt): Request => new Request(function () use ($id, $step, $other, $dieAt) {
            $order = wc_get_order($id);
            $other && fwrite($other, '.') && fread($other, 1); // both have loaded the unpaid order
            Request::dieAtWrite($dieAt);
            Story::step($step, $order);
        });
        $requests = array_map($start, $barrier, $twice ? [$dieAt, 0] : [$dieAt]);
        $this->faults['paid twice'] += (int) $twice;
        $this->faults['killed'] += count(array_filter(array_map(fn (Request $it): mixed => $it->result(), $requests)));
        $this->turnSwitch();
    }

    private function sweep(): void
    {
        $dieAt = $this->random->getInt(0, 1) * $this->random->getInt(1, 30);
        $this->faults['sweeps killed'] += (int) ($this->withPlugin && Request::run(function () use ($dieAt): void {
            Request::dieAtWrite($dieAt);
            Story::sweep();
        }));
        $this->turnSwitch();
    }

    /** Adds a header that names the step, and the key of Story::state whose change causes the email. */
    private function nameCauses(string $step): void
    {
        $cause = '';
        add_filter('woocommerce_mail_callback_params', function (array $mail, \WC_Email $email) use (&$cause): array {
            $cause = $email instanceof \WC_Email_Customer_Refunded_Order ? 'refunds' : $email->object->get_id();
            return $mail;
        }, 10, 2);
        add_action('phpmailer_init', function (PHPMailer $mailer) use ($step, &$cause): void {
            $mailer->addCustomHeader('X-Cause', "$step/$cause");
        });
    }
}
