/**
 * Reads settings as people save them, for every service: blank values, stray quotes, encodings, old
 * names and durations without a unit. META-INF/spring.factories registers it.
 */
@NullMarked
package id.kabar.support.settings;

import org.jspecify.annotations.NullMarked;
