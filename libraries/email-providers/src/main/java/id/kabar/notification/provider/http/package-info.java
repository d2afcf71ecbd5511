/** The generic HTTP provider: any API that accepts the same JSON as email-stub. */
@NullMarked
package id.kabar.notification.provider.http;

import org.jspecify.annotations.NullMarked;
