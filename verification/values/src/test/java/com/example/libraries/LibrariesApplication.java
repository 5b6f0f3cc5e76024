package com.example.libraries;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that stores the classes of other libraries.
 */
@SpringBootApplication
public class LibrariesApplication {

}
