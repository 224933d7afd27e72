package io.leme.store.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// With the configuration of a real member.
class RatisErrorAppenderTest {
    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> output = new ListAppender<>();
    private final Logger ratis = context.getLogger("org.apache.ratis.A");

    @BeforeEach
    void configure() throws JoranException {
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource("/logback.xml"));
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        output.start();
        root.addAppender(output);
    }

    @Test
    void errorIsOneLineWithItsCauseAndWithoutValues() {
        ratis.error("failed", new IllegalStateException(new IOException("term: 1\ndata: secret")));

        assertThat(lines()).containsExactly("failed: java.io.IOException: term: 1");
    }

    @Test
    void repeatedErrorsAreCountedAndHideNoOtherClass() {
        for (int second = 0; second <= 12; second++) {
            var event = new LoggingEvent("", ratis, Level.ERROR, "at " + second, null, null);
            event.setTimeStamp(second * 1000L);
            ratis.callAppenders(event);
        }
        context.getLogger("org.apache.ratis.B").error("other");

        assertThat(lines())
                .containsExactly("at 0", "at 10 (9 earlier errors were suppressed)", "other");
    }

    @Test
    void warningsAndInterruptionsAreShownOnlyOnRequest() {
        ratis.warn("hidden");
        ratis.error("stopping", new InterruptedException());
        context.getLogger("org.apache.ratis").setLevel(Level.WARN);
        ratis.warn("first");
        ratis.warn("second");

        assertThat(lines()).containsExactly("first", "second");
    }

    private List<String> lines() {
        return output.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
