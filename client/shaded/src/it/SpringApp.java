package example;

import io.leme.client.LemeClient;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/// The client as a bean, beside the Netty server of WebFlux.
@SpringBootApplication
public class SpringApp {
    @Bean
    LemeClient client() {
        return LemeClient.fromEnvironment();
    }

    public static void main(String[] args) throws Exception {
        try (var context =
                SpringApplication.run(
                        SpringApp.class, "--server.address=127.0.0.1", "--server.port=0")) {
            RoundTrip.run(context.getBean(LemeClient.class));
        }
    }
}
