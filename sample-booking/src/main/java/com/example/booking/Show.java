package com.example.booking;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;

/**
 * A performance whose seats are numbered from 1 to its capacity.
 */
record Show(@NotBlank @Size(max = 200) String title, @Min(1) @Max(5000) int capacity) {

}
