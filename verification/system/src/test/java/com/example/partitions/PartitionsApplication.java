package com.example.partitions;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/operations/groups.md} run in.
 */
@SpringBootApplication
class PartitionsApplication {

}
