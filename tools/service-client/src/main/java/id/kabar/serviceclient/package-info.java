/** Calls Kabar's services over HTTP and polls for conditions, for the tools and for tests. */
@NullMarked
package id.kabar.serviceclient;

import org.jspecify.annotations.NullMarked;
