/**
 * Calls Kabar's services over HTTP, runs programs and polls for conditions, for the tools and for
 * tests.
 */
@NullMarked
package id.kabar.serviceclient;

import org.jspecify.annotations.NullMarked;
