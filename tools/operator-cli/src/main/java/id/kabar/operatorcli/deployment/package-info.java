/**
 * Selects the deployment that a command acts on, saves remote ones as contexts, and diagnoses them.
 */
@NullMarked
package id.kabar.operatorcli.deployment;

import org.jspecify.annotations.NullMarked;
