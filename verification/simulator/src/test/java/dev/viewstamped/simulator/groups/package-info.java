/**
 * The simulation of an application with several groups. Start reading at
 * {@link dev.viewstamped.simulator.groups.GroupsRun}.
 */
@NullMarked
package dev.viewstamped.simulator.groups;

import org.jspecify.annotations.NullMarked;
