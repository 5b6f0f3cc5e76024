package com.example.handlers;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/handlers.md} run in.
 */
@SpringBootApplication
class HandlersApplication {

}
