/**
 * A ticket-booking application, written from the guides and on the library's API alone.
 */
@NullMarked
package com.example.booking;

import org.jspecify.annotations.NullMarked;
