package com.example.booking;

import java.util.UUID;

/**
 * Published when a customer has bought seats.
 */
record OrderConfirmed(UUID order, String email, String title) {

}
