package com.example.clients;

import com.example.handlers.Transfers;
import dev.viewstamped.autoconfigure.ImportReplicatedServices;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the example of {@code docs/guide/handlers.md} runs in.
 */
@SpringBootApplication
@ImportReplicatedServices(Transfers.class)
class ClientApplication {

}
