package com.example.handlers;

import dev.viewstamped.autoconfigure.ImportReplicatedServices;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ImportReplicatedServices(Transfers.class)
class ClientConfiguration {

}
