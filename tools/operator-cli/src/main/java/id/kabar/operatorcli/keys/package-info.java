/** Creates API keys for order-service, without contacting a deployment. */
@NullMarked
package id.kabar.operatorcli.keys;

import org.jspecify.annotations.NullMarked;
