package com.example.testing;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/testing.md} run in.
 */
@SpringBootApplication
class TestingApplication {

}
