/**
 * What all routes share: limits on bodies and concurrent requests, the reading, repair and
 * validation of JSON fields ({@code RequestReader}), and errors as application/problem+json with a
 * stable type ({@code Problem}). The controllers are in the features' packages, and the subpackage
 * {@code idempotency} handles the header Idempotency-Key.
 */
@NullMarked
package id.kabar.orders.api;

import org.jspecify.annotations.NullMarked;
