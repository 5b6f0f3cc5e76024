package com.example.tills

import org.springframework.boot.autoconfigure.SpringBootApplication

/**
 * The application that has value classes in its handlers and keys.
 */
@SpringBootApplication
class TillsApplication
