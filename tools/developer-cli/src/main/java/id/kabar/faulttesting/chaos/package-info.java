/**
 * Runs a new stack under load, and then checks its history. {@code ChaosRun} injects random faults
 * from a seed, and {@code SoakRun} measures the growth of resource use.
 */
@NullMarked
package id.kabar.faulttesting.chaos;

import org.jspecify.annotations.NullMarked;
