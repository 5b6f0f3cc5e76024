package com.example.idempotency;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/idempotency.md} run in.
 */
@SpringBootApplication
class IdempotencyApplication {

}
