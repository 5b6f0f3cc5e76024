package com.example.events;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/guide/events.md} run in.
 */
@SpringBootApplication
class EventsApplication {

}
