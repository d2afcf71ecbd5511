package id.kabar.systemtests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class that counts the calls to the provider exactly. Its stack gets timeouts that a busy
 * machine does not reach, because a call that times out is repeated. They also lengthen claims, so
 * the other classes keep the short ones.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface CountsCalls {}
