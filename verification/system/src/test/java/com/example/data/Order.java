package com.example.data;

public record Order(String customer, long cents) {

}
