#!/usr/bin/env bash
# Has an unpacked release write the data that UpgradeIT expects, and records its APIs and metrics.
set -euo pipefail
usage='Usage: write-data.sh RELEASE_FOLDER COMMIT'
release=$(realpath "${1:?$usage}") commit=${2:?$usage}
here=$(cd "$(dirname "$0")" && pwd)
orders=http://127.0.0.1:14080 stub=http://127.0.0.1:14089

kabar() { "$release/bin/kabar" --data "$work/rel" --port-offset 6000 "$@"; }
up() { EMAIL_TEMPLATES=$here/20ffe7b-templates EMAIL_LANGUAGES=de EMAIL_KINDS_REFUND_COPY_TO=accounting@example.com kabar up --detach "$@"; }
http() { curl --silent --show-error --fail-with-body "$@"; }
operator() { http --user "operator:$(cat "$work/rel/operator-password")" "http://127.0.0.1:$1" "${@:2}"; }
sql() { psql --no-psqlrc --tuples-only --no-align --command="$2" "postgresql://postgres:postgres@127.0.0.1:21432/$1"; }
post() { http "$orders/$1" --json "$2" && echo; }
as_root() { if ((EUID)); then sudo "$@"; else "$@"; fi; }
mailbox_admin() { as_root doveadm -c "$mailbox/dovecot.conf" "$@"; }
order_id() { sql orders "select id from orders where order_number = 'R/$1'"; }
row() { sql shop "insert into kabar_outbox (type, payload) values ('$1', '$2')"; }

# DATABASE NUMBER ROWS
await_count() {
  for _ in $(seq 120); do
    if [ "$(sql "$1" "select count(*) from $3")" = "$2" ]; then return; fi
    sleep 1
  done
  echo "Expected $2 rows in $3, but found $(sql "$1" "select count(*) from $3")." >&2
  return 1
}

# Each prints a report: NAME [FURTHER_FIELDS]
about() { jq --null-input --compact-output "{orderNumber: \"R/$1\"} + {${2:-}}"; }
email() { jq --null-input --compact-output "{key: \"$1\", to: \"$1@example.com\"} + {${2:-}}"; }
order() {
  about "$1" 'customerEmail: "'"$1"'@example.com", currency: "EUR", items: [{name: "Tea", quantity: 3, unitAmount: 800}],
    shippingAmount: 490, discountAmount: 200, taxAmount: 176, taxIncluded: true, totalAmount: 2690, data: {paymentMethod: "Card"}, '"${2:-}"
}
low_stock() { email "$1" 'kind: "low-stock", data: {name: "Tea", sku: "T-1", left: 3}'; }
written() {
  email "$1" 'message: {subject: "Grüße '"$1"'", html: "<p>Hello <img src=cid:logo></p>", fromName: "Tea", replyTo: "help@example.com"},
    attachments: [{name: "logo.gif", contentId: "logo", content: "R0lGODlhAQABAAAAACw="}], '"${2:-}"
}
# A third argument is a further header.
mime() {
  email "$1" 'message: {mime: "'"$(printf '%s\r\n' 'From: Tea <post@tea.example>' "To: $1@example.com" "Subject: Order $1" "${@:3}" \
    'Content-Type: text/plain; charset=utf-8' 'Content-Transfer-Encoding: 8bit' '' 'Grüße, 12 €' | base64 --wrap=0)"'"}, '"${2:-}"
}

pay() { post payments "$(order "$@")"; }
ship() { post shipments "$(about "$1" 'reference: "1"')"; }
refund() { post refunds "$(about "$1" 'reference: "1", amount: 800')"; }

write_finished_emails() {
  http --request PUT $stub/__admin/faults --json '{"mode": "status", "status": 422, "address": "^(rejected|replayed|attention|erased2)"}'
  for name in erased2 mailed1 mailed2 rejected1 replayed1 erased1 cancelled1 rejected2 aged1; do pay $name; done
  ship mailed1
  refund mailed1
  post orders "$(order pending1)"
  post orders "$(order later1 'payLater: true')"
  post orders "$(order revised1 'payLater: true, revision: 1')"
  post orders "$(order revised1 'payLater: true, revision: 2, shippingAmount: 590, totalAmount: 2790')"
  post cancellations "$(about revised1 'revision: 3')"
  post emails "$(low_stock requested1)"
  post emails "$(email notemplate1 'kind: "welcome"')"
  row payment "$(order row1)"
  row payment "$(order badrow1 'totalAmount: 269000')"
  row email "$(written written1 'reference: "W/1"')"
  row email "$(mime mime1 'reference: "M/1"')"
  row email "$(mime attention1 'reference: "M/9"')"
  await_count shop 4 "kabar_outbox where outcome is not null and payload like '%1@example.com%'"
  await_count notifications 6 dead_letter
  await_count notifications 0 inbox
  http --request DELETE $stub/__admin/faults
  kabar erase --address erased1@example.com --on local
}

# order-service erases the old payload after its next start, and keeps a digest of the address.
write_old_failed_row() {
  row payment "$(order expired1 'totalAmount: 269000')"
  await_count shop 2 "kabar_outbox where status = 'failed'"
  sql shop "update kabar_outbox set processed_at = now() - interval '31 days' where order_number = 'R/expired1'"
}

# Its personal data expires a minute after the next start.
age_order() {
  local ago="- interval '731 days'"
  sql orders "update orders set created_at = created_at $ago, paid_at = paid_at $ago, payment_recorded_at = payment_recorded_at $ago,
    last_event_at = last_event_at $ago where order_number = 'R/aged1'"
}

# Dovecot requires root, and serves the mailbox as nobody.
start_mailbox() {
  chmod 777 "$mailbox"
  cat >"$mailbox/dovecot.conf" <<END
base_dir = $mailbox/run
state_dir = $mailbox/state
log_path = $mailbox/log
listen = 127.0.0.1
protocols = imap
ssl = no
mail_location = maildir:$mailbox/mail
passdb {
  driver = static
  args = password=fixture
}
userdb {
  driver = static
  args = uid=65534 gid=65534
}
service imap-login {
  inet_listener imap {
    port = 14143
  }
}
END
  as_root dovecot -c "$mailbox/dovecot.conf"
}

# NAME
bounce() {
  await_count shop 1 "kabar_outbox where order_number = 'R/$1' and outcome like 'sent %'"
  local event
  event=$(sql shop "select split_part(outcome, ' ', 2) from kabar_outbox where order_number = 'R/$1'")
  printf '%s\r\n' 'From: MAILER-DAEMON@example.com' 'Content-Type: multipart/report; report-type=delivery-status; boundary=b' '' \
    --b '' 'The email could not be delivered.' \
    --b 'Content-Type: message/delivery-status' '' 'Reporting-MTA: dns; example.com' '' \
    "Final-Recipient: rfc822; $1@example.com" 'Action: failed' 'Status: 5.1.1' 'Diagnostic-Code: smtp; 550 5.1.1 User unknown' \
    --b 'Content-Type: text/rfc822-headers' '' "To: $1@example.com" "X-Kabar-Event-Id: $event" '' \
    --b-- | mailbox_admin save -u bounces
}

# The mail server accepts the first copy without a reply, and a forced replay job sends the second.
write_repeated_email() {
  http --request PUT $stub/__admin/faults --json '{"mode": "reset", "afterAccepting": true, "address": "^repeated"}'
  row payment "$(order repeated1)"
  await_count notifications 1 "dead_letter where cause = 'OUTCOME_UNKNOWN'"
  http --request DELETE $stub/__admin/faults
  kabar dead-letters replay --order "$(order_id repeated1)" --force --reason fixture --require-match --on local
}

# notification-service reads them within a minute.
write_bounces() {
  row payment "$(order bounced1)"
  bounce bounced1
  bounce repeated1
  await_count notifications 2 "dead_letter where cause = 'BOUNCED'"
}

# Over SMTP, this fault is a 554 that names no cause. Without the accepted email in between, the third refusal would suspend sending.
write_shared_refusal() {
  http --request PUT $stub/__admin/faults --json '{"mode": "status", "status": 403, "address": "^refused"}'
  pay refused1
  pay refused2
  await_count notifications 10 "dead_letter where state = 'OPEN'"
  row payment "$(order between1)"
  await_count shop 1 "kabar_outbox where order_number = 'R/between1' and outcome like 'sent %'"
  pay refused3
  await_count notifications 3 "inbox join failed_call using (event_id) where shared_at is not null and priority = 'BULK'"
}

# Over SMTP, this fault is a 451, so the email waits for its next attempt.
write_deferred_email() {
  http --request PUT $stub/__admin/faults --json '[{"mode": "status", "status": 403, "address": "^refused"}, {"mode": "status", "status": 503, "address": "^deferred"}]'
  pay deferred1
  await_count notifications 1 "inbox join attempt using (event_id) where order_id = '$(order_id deferred1)' and number = 1"
}

# Each email has had an attempt at the old address. The shop's correction resends nothing.
correct_after_attempts() {
  row correction "$(about deferred1 'customerEmail: "readdressed1@example.com"')"
  row correction "$(about rejected2 'customerEmail: "readdressed2@example.com"')"
  await_count shop 2 "kabar_outbox where type = 'correction' and status = 'done'"
}

fill_inbox() {
  kabar notifications pause --reason fixture --on local
  pay ininbox1
  ship ininbox1
  refund ininbox1
  pay attached1 'attachments: [{name: "Rechnung ä.txt", content: "MTIgRVVS"}]'
  pay branded1 'brand: "tea"'
  pay mistyped1
  post corrections "$(about mistyped1 'customerEmail: "corrected1@example.com"')"
  post cancellations "$(about cancelled1)"
  post emails "$(low_stock requested2)"
  post emails "$(written written2 'reference: "W/2"')"
  post emails "$(written private1)"
  row email "$(mime mime2 'reference: "M/1"')"
  row email "$(mime mime3)"
  row email "$(mime bulk1 '' 'Precedence: bulk')"
  await_count shop 2 "kabar_outbox where type like 'kabar-%'"
  post emails "$(email secret1 'kind: "password-reset", secret: true, expiresAt: (now + 60 | todate), data: {resetUrl: "https://shop.example/1"}')"
  await_count notifications 19 inbox
}

# The release's own function makes four claims that expire at once, before any call to the provider. Its claim statement counts all but the last.
write_expired_claims() {
  pay crashed1
  local order
  order=$(order_id crashed1)
  await_count notifications 1 "inbox where order_id = '$order'"
  for claim in 1 2 3 4; do
    sql notifications "select event from claim_emails(array(select event_id from inbox where order_id = '$order'), 'crashed-$claim', '0 s', null)"
  done
  sql notifications "update inbox set expired_claims = 3, due_at = now() where order_id = '$order'"
}

# The job stays unfinished, because sending is paused.
start_replay_job() {
  kabar dead-letters replay --order "$(order_id replayed1)" --reason fixture --require-match --detach --on local
}

# SERVICE MANAGEMENT_PORT API_PORT
record_contracts() {
  local kept='^(orders_|outbox_|notification_|http_server_requests_seconds|hikaricp_connections_active|resilience4j_(circuitbreaker_state|retry_calls))'
  operator "$2/actuator/prometheus" | awk -v kept="$kept" '$2 == "TYPE" && $3 ~ kept { print $3 }' >"$here/$commit-$1-metrics.txt"
  operator "$3/v3/api-docs" >"$here/../../../../../../$1/src/test/resources/released/$commit-openapi.json"
}

# Without the privilege, notification-service stores the erasure's task, but cannot apply it to the dead letter before it stops.
stop_amid_erasure() {
  sql notifications 'revoke update on dead_letter from notification_service'
  operator 14080/erasures --json '{"address": "erased2@example.com"}' && echo
  await_count notifications 1 "dead_letter where state = 'OPEN' and order_id in (select subject from corrected_order_task where kind = 'ERASURE')"
  await_count shop 3 "kabar_outbox where type like 'kabar-%'"
  kabar stop notification-service
  sql notifications 'grant update on dead_letter to notification_service'
}

fill_kafka_and_both_outboxes() {
  pay inkafka1
  ship inkafka1
  await_count orders 0 outbox_event
  kabar outbox pause --reason fixture --on local
  pay inoutbox1
  refund inoutbox1
  ship mailed2
  kabar stop order-service
  row payment "$(order row2)"
  row email "$(written written3)"
  row email "$(mime mime4 'reference: "M/1"')"
}

work=$(mktemp -d) mailbox=$(mktemp -d)
trap 'kabar down --wipe; mailbox_admin stop; as_root rm -r "$work" "$mailbox"' EXIT
start_mailbox
up
write_finished_emails
write_old_failed_row
age_order
kabar down
ORDERS_PERSONAL_DATA_RETENTION=730d EMAIL_BOUNCES_URL=imap://127.0.0.1:14143 EMAIL_BOUNCES_USERNAME=bounces EMAIL_BOUNCES_PASSWORD=fixture up --email smtp
write_repeated_email
write_bounces
await_count orders 1 expired_address
await_count orders 1 "orders where expired_emails is not null"
write_shared_refusal
write_deferred_email
fill_inbox
correct_after_attempts
write_expired_claims
start_replay_job
record_contracts order-service 15080 14080
record_contracts outbox-relay 15081 15081
record_contracts notification-service 15082 15082
stop_amid_erasure
fill_kafka_and_both_outboxes
kabar down
"$here/pack-data.sh" "$work" "$commit"
