package org.ftqueue.spring;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** A copy of the application's Jackson 2 mapper that takes no class name from a body, and keeps offsets. */
final class Jackson2Json implements FtqJson {
    private final ObjectMapper mapper;

    Jackson2Json(BeanFactory beans) {
        mapper = new Copy(beans.getBeanProvider(ObjectMapper.class).getIfAvailable(ObjectMapper::new))
                .registerModule(new SimpleModule("ftqueue")
                        .addDeserializer(Class.class, new NoClassValues())
                        .addKeyDeserializer(Class.class, new NoClassKeys()))
                .deactivateDefaultTyping()
                .setPolymorphicTypeValidator(new NoClassNames())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE);
    }

    @Override
    public byte[] write(Object job) throws IOException {
        return mapper.writeValueAsBytes(job);
    }

    @Override
    public @Nullable Object read(byte[] json, Type type) throws IOException {
        return mapper.readValue(json, mapper.constructType(type));
    }

    private static final class NoClassNames extends PolymorphicTypeValidator.Base {
        private static final long serialVersionUID = 1;

        @Override
        public PolymorphicTypeValidator.Validity validateSubClassName(
                MapperConfig<?> config, JavaType base, String name) {
            return PolymorphicTypeValidator.Validity.DENIED;
        }
    }

    /** Jackson would load and initialise the class. */
    private static final class NoClassValues extends JsonDeserializer<Class<?>> {
        @Override
        public Class<?> deserialize(JsonParser parser, DeserializationContext context) {
            throw Bodies.namesAClass();
        }
    }

    private static final class NoClassKeys extends KeyDeserializer {
        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            throw Bodies.namesAClass();
        }
    }

    /** {@link ObjectMapper#copy} refuses a subclass that does not override it. */
    private static final class Copy extends ObjectMapper {
        private static final long serialVersionUID = 1;

        Copy(ObjectMapper original) {
            super(original);
        }
    }
}
