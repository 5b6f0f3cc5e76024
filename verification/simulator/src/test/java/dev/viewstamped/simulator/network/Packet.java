package dev.viewstamped.simulator.network;

import java.util.function.Consumer;

import dev.viewstamped.internal.protocol.message.Message;

/**
 * A message in flight.
 *
 * @param from the sending node
 * @param to the destination node
 * @param message the message
 * @param repeatable whether the network may deliver the packet twice
 * @param receiver the callback that receives the message at the destination
 */
public record Packet(int from, int to, Message message, boolean repeatable, Consumer<Message> receiver) {

}
