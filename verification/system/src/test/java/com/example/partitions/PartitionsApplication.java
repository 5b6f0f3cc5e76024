package com.example.partitions;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/partitions.md} run in.
 */
@SpringBootApplication
class PartitionsApplication {

}
