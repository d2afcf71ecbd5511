#!/bin/sh
# Has an unpacked release write NAME-server.tar.gz and NAME-backup.zip beside this script. README.md describes them.
set -eu
PATH=${1:?Usage: write-fixtures.sh RELEASE_FOLDER NAME}/bin:$PATH
prefix=$(cd "$(dirname "$0")" && pwd)/${2:?Usage: write-fixtures.sh RELEASE_FOLDER NAME}
MAILPIT=$(realpath "$(command -v mailpit)")
export MAILPIT MP_SMTP_ALLOWED_RECIPIENTS='^sent'

report() {
  curl --silent --show-error --fail-with-body "http://127.0.0.1:11280/$1" --header "Authorization: Bearer $(cat secrets/shop-key)" --json "$2"
}

pay() {
  report payments '{"orderNumber": "'"$1"'", "customerEmail": "'"$1"'@example.com", "totalAmount": 1500,
    "attachments": [{"name": "invoice.txt", "content": "'"$(printf 'Invoice %s' "$1" | base64)"'"}]}'
}

await_balance() {
  for _ in $(seq 60); do
    if kabar reconcile --json | jq --exit-status ".balance | $1"; then return; fi
    sleep 1
  done
  echo "The balance did not reach: $1" >&2
  return 1
}

work=$(mktemp -d)
cd "$work"
kabar init server --json --shop-name Toko --from toko@toko.example --currency EUR --time-zone UTC \
  --provider smtp --smtp-host localhost --smtp-port 11025 --orders-port 11280 --operator-port 12282 --webhook-port 12283 >init.json
cd server
trap 'docker compose down --volumes --timeout 1; rm -r "$work"' EXIT
jq --raw-output .key ../init.json >secrets/shop-key
printf 'ORDERS_%s_RETENTION=36500d\n' ATTACHMENTS EMAILS FEED >>order-service.env
printf 'NOTIFICATION_LEDGER_%s=36500d\n' RETENTION ADDRESS_RETENTION CLOSED_DEAD_LETTER_RETENTION >>notification-service.env
mkdir -p templates/en/welcome
echo 'Welcome, {{data.name}}' >templates/en/welcome/subject.txt
echo 'Your account is ready.' >templates/en/welcome/body.txt
cat >compose.override.yaml <<'END'
services:
  mail:
    image: eclipse-temurin:25-jre
    entrypoint: [/mailpit, --disable-version-check, --smtp-disable-rdns, --block-remote-css-and-fonts]
    environment: [MP_SMTP_ALLOWED_RECIPIENTS]
    volumes: ["${MAILPIT:?}:/mailpit:ro"]
    ports: ["127.0.0.1:${KABAR_SMTP_PORT:?}:1025", "127.0.0.1::8025"]
END
docker compose up --detach --wait

pay sent1
pay sent2
pay rejected1
await_balance '.sent == 2 and .deadLetters == 1'
kabar notifications pause --reason backup
pay waiting1
report emails '{"kind": "welcome", "key": "1", "to": "waiting2@example.com", "data": {"name": "Sari"}}'
await_balance '.queued == 2'
kabar backup
mv backups/*.zip "$prefix-backup.zip"
tar --create --gzip --file "$prefix-server.tar.gz" .
