package com.example.reads;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/reads.md} run in.
 */
@SpringBootApplication
class ReadsApplication {

}
