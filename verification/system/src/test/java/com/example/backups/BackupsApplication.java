package com.example.backups;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the example of {@code docs/operations/backups.md} runs in.
 */
@SpringBootApplication
class BackupsApplication {

}
