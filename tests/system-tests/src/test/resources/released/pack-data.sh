#!/usr/bin/env bash
# Packs the stopped local stack FOLDER/rel into COMMIT.tar.xz beside this script. It changes that folder.
set -euo pipefail
usage='Usage: pack-data.sh FOLDER COMMIT'
archive=$(cd "$(dirname "$0")" && pwd)/${2:?$usage}.tar.xz
cd "${1:?$usage}"
data=rel/postgres/data

# A number in pg_control: OFFSET BYTES
control() { od --address-radix=n --skip-bytes="$1" --read-bytes="$2" --format="u$2" $data/global/pg_control; }

(($(control 16 4) == 1)) || { echo "PostgreSQL was not stopped cleanly. Start the stack, and run 'kabar down'." >&2 && exit 1; }

# The WAL would make the archive eight times as large. After a clean stop, PostgreSQL reads only
# the first page of the latest checkpoint's segment, and the one or two pages with that record.
checkpoint=$(control 32 8)
segment=$data/pg_wal/$(printf '%08X' 1 $((checkpoint >> 32)) $((checkpoint >> 24 & 255)))
page=$((checkpoint >> 13 & 2047))
dd if="$segment" of=segment bs=8K count=1 status=none
dd if="$segment" of=segment bs=8K count=2 skip=$page seek=$page status=none
truncate --size=16M segment
rm $data/pg_wal/0*
install --mode=600 segment "$segment"

tar --create --exclude=postmaster.opts rel/{email-stub.journal,kabar-stack,kafka/data,operator-password,postgres/data} | xz -9e >"$archive"
