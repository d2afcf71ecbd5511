#!/bin/sh
# Writes each service's JVM options to /trained/SERVICE and, if AOT_TRAINING selects one, its AOT cache.
# A training that fails or exceeds AOT_TRAINING_TIMEOUT leaves the images without caches.
set -eu

case ${AOT_TRAINING:-none} in
  none | startup | requests) ;;
  *) echo "Unknown AOT_TRAINING '$AOT_TRAINING'. Use none, startup or requests." >&2; exit 2 ;;
esac

services='order-service outbox-relay notification-service'
for service in $services; do
  install -D -m 644 /runtime/app/java.options "/trained/$service/java.options"
  echo -XX:TrimNativeHeapInterval=10000 >> "/trained/$service/java.options" # returns the JIT compiler's free memory
done
# Without a cache, classes take private memory. order-service has so many that a heap of 45% would not fit into 512 MB.
echo -XX:MaxRAMPercentage=38 >> /trained/order-service/java.options
echo -XX:InitialRAMPercentage=8 >> /trained/outbox-relay/java.options # it keeps few objects
[ "${AOT_TRAINING:-none}" != none ] || exit 0

train() (
  echo 1000 > /proc/self/oom_score_adj # if memory runs out, the kernel kills the training before other programs
  for service in $services; do
    mkdir -p "/training/$service" && cp -rp "/layers/$service"/*/. "/training/$service/" || exit
  done
  cp -rp /layers/email-stub/*/. /training/ && cp -r /tools /training/tools && chown -R nobody /training || exit
  # PostgreSQL does not run as root.
  XDG_CACHE_HOME=/training/servers timeout --verbose --signal KILL "$AOT_TRAINING_TIMEOUT" \
    setpriv --reuid nobody --regid nogroup --clear-groups \
    /runtime/opt/java/bin/java -Xmx256m -XX:TieredStopAtLevel=1 -cp '/training/tools/*' id.kabar.aottraining.AotTraining \
    "$AOT_TRAINING" /training /training/email-stub.jar /runtime/app/java.options
)
if train; then
  for service in $services; do
    install -m 644 "/training/$service/app.aot" "/trained/$service/"
    { cat /runtime/app/java.options; echo -XX:AOTCache=app.aot; } > "/trained/$service/java.options"
  done
else
  echo "WARNING: The AOT training failed or timed out (exit code $?). The images work without AOT caches, but start more slowly." >&2
  for service in $services; do # AotTrainingWarning repeats it in the log, because Docker hides a successful step's output
    echo -Dkabar.aot-training-failed=true >> "/trained/$service/java.options"
  done
fi
rm -rf /training
