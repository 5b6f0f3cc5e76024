package com.example.context;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;

/**
 * The application that the examples of {@code docs/guide/handlers.md} run in.
 */
@SpringBootApplication
@EnableMethodSecurity
class ContextApplication {

}
