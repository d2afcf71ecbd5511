/**
 * Observes the conditions of alerts. From them it derives whether emails are flowing, and posts
 * incidents to a Slack-compatible webhook.
 */
@NullMarked
package id.kabar.notification.operations.alerts;

import org.jspecify.annotations.NullMarked;
