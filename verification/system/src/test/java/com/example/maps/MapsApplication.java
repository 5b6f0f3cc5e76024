package com.example.maps;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class MapsApplication {

}
