#!/bin/sh
# Adds what the Java runtime in /files needs from this system: certificates, C libraries, a locale, a user and /tmp.
# Each library's package metadata is included for vulnerability scanners.
set -eu

cp "$JAVA_HOME/lib/security/cacerts" /files/opt/java/lib/security/cacerts
mkdir -p /files/etc /files/var/lib/dpkg/status.d
libraries=$(find /files/opt/java -type f \( -path '*/bin/*' -o -name '*.so' \) -exec ldd {} + |
  awk '$1 ~ "^/lib" { print $1 } $3 ~ "^/(usr/)?lib" { print $3 }' | grep -v : | sort -u)
for library in $libraries; do
  cp --dereference --parents "$library" /files
  package=$(dpkg -S "$(readlink -f "$library")" "$library" 2>/dev/null | head -n 1 | cut -d: -f1)
  dpkg -s "$package" > "/files/var/lib/dpkg/status.d/$package"
done
# The C library has no UTF-8 locale built in. Without one, Java loses the non-ASCII characters of variables and file names.
cp -R --dereference --parents /usr/lib/locale/C.utf8 /files
cp --dereference /etc/os-release /files/etc/
echo 'hosts: files dns' > /files/etc/nsswitch.conf
echo 'kabar:x:10001:10001::/app:' > /files/etc/passwd
echo 'kabar:x:10001:' > /files/etc/group
install -d -m 1777 /files/tmp
