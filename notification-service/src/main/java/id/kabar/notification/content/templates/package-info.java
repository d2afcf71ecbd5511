/** Loads, validates and renders Mustache templates. This package knows nothing about orders. */
@NullMarked
package id.kabar.notification.content.templates;

import org.jspecify.annotations.NullMarked;
