/** SendGrid's Mail Send API and signed Event Webhook. */
@NullMarked
package id.kabar.notification.provider.sendgrid;

import org.jspecify.annotations.NullMarked;
