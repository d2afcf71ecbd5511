/** Obtains OAuth 2.0 access tokens, for order-service and for mail servers. */
@NullMarked
package id.kabar.notification.oauth;

import org.jspecify.annotations.NullMarked;
