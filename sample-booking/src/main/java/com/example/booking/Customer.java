package com.example.booking;

import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/**
 * A registered user.
 */
record Customer(@NotBlank @Size(max = 50) String name, @NotBlank @Email String email, String passwordHash) {

}
