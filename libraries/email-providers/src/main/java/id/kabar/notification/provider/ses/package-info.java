/** The Amazon SES v2 API, and its events as delivered by Amazon SNS. */
@NullMarked
package id.kabar.notification.provider.ses;

import org.jspecify.annotations.NullMarked;
