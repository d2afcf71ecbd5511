/** The conventions of the OpenAPI description that each service serves at {@code /v3/api-docs}. */
@NullMarked
package id.kabar.operators.openapi;

import org.jspecify.annotations.NullMarked;
