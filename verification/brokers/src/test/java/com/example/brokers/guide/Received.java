package com.example.brokers.guide;

record Received(String article) {
}
