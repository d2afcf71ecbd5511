/**
 * What all services share: who may operate them, from where, and how a customer's address is found
 * in stored data. What an operator can do is in the services.
 */
@NullMarked
package id.kabar.operators;

import org.jspecify.annotations.NullMarked;
