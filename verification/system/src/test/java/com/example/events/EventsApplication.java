package com.example.events;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the examples of {@code docs/events.md} run in.
 */
@SpringBootApplication
class EventsApplication {

}
