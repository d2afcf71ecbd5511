/** Turns options into a request to an operator API, and prints its response. */
@NullMarked
package id.kabar.operatorcli.request;

import org.jspecify.annotations.NullMarked;
