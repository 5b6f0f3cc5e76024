package com.example.errors;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class ErrorsApplication {

}
