package dev.darm.fabric.wake;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A press of a machine's button by a pin of this one, through libgpiod's {@code gpioset}, whose versions 1 and 2 take other arguments.
 *
 * @param program the path of {@code gpioset}
 */
record PinPress(WakeAddress.Pin pin, Path program) implements WakeMethod {

    static final Path PROGRAM = Path.of("/usr/bin/gpioset");

    private static final Duration LONGEST = Duration.ofSeconds(10);

    @Override
    public String name() {
        return pin.toString();
    }

    @Override
    public void wake() throws IOException {
        String pressed = pin.line() + (pin.low() ? "=0" : "=1");
        if (run("--version").contains(" v1.")) {
            try {
                run("--mode=time", "--usec=500000", pin.chip(), pressed);
            } finally {
                // many chips leave a line as it was when the program ends
                run(pin.chip(), pin.line() + (pin.low() ? "=1" : "=0"));
            }
        } else run("--chip", pin.chip(), "--toggle", "500ms,0", pressed);
    }

    private String run(String... arguments) throws IOException {
        return new WakeScript(program, LONGEST).run(List.of(arguments));
    }
}
