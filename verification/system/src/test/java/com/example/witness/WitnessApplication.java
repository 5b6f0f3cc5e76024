package com.example.witness;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class WitnessApplication {

	public static void main(String[] args) {
		SpringApplication.run(WitnessApplication.class, args);
	}

}
