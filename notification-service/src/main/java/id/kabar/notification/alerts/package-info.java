/**
 * Posts to a Slack-compatible webhook when an incident begins and when it ends. The conditions are
 * defined by the features that they concern.
 */
@NullMarked
package id.kabar.notification.alerts;

import org.jspecify.annotations.NullMarked;
