/**
 * Runs the images as {@code compose.yaml} and {@code k8s} configure them, and validates the
 * manifests. A test is skipped with a message if it lacks Docker or kubectl.
 */
@NullMarked
package id.kabar.containertests;

import org.jspecify.annotations.NullMarked;
