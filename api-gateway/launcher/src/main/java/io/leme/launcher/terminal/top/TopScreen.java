package io.leme.launcher.terminal.top;

import io.leme.launcher.terminal.text.Output;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Draws frames over each other. It changes no mode of the terminal and leaves the cursor below the
/// frame, so there is nothing to restore, however the process ends.
public final class TopScreen {
    private static final String CLEAR = "\033[2J";
    private static final String HOME = "\033[H";
    private static final String ERASE_LINE = "\033[2K";
    private static final String ERASE_BELOW = "\033[J";
    private static final TopFrame.Size STANDARD = new TopFrame.Size(80, 24);
    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,3}) ([1-9]\\d{0,3})\\s*");

    private final Output out;
    private boolean cleared;

    public TopScreen(Output out) {
        this.out = out;
    }

    public void draw(TopFrame frame) throws InterruptedException {
        TopFrame.Size size = size();
        var text = new StringBuilder(cleared ? HOME : CLEAR + HOME);
        cleared = true;
        // The last line is that of the cursor.
        for (String line : frame.lines(new TopFrame.Size(size.columns(), size.lines() - 1), out)) {
            text.append(ERASE_LINE).append(line).append('\n');
        }
        out.print(text.append(ERASE_BELOW).toString());
        out.flush();
    }

    /// Asked for each frame, since the window may have changed. The JDK has no call for it.
    private static TopFrame.Size size() throws InterruptedException {
        try {
            Process stty =
                    new ProcessBuilder("stty", "size")
                            .redirectInput(ProcessBuilder.Redirect.INHERIT)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            try (InputStream answer = stty.getInputStream()) {
                Matcher size =
                        SIZE.matcher(new String(answer.readAllBytes(), StandardCharsets.US_ASCII));
                return stty.waitFor() == 0 && size.matches()
                        ? new TopFrame.Size(
                                Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1)))
                        : STANDARD;
            }
        } catch (IOException _) {
            return STANDARD;
        }
    }
}
