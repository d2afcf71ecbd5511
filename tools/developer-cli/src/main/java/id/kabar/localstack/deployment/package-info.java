/** Finds the deployment on this machine: the local stack, Compose or kind. */
@NullMarked
package id.kabar.localstack.deployment;

import org.jspecify.annotations.NullMarked;
